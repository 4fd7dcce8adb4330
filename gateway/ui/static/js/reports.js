// The report's print button. Without JavaScript it stays hidden, and the browser's menu prints.
const button = document.getElementById("print-report");
button.hidden = false;
button.addEventListener("click", () => window.print());
