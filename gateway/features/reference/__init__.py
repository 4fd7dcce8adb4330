"""The API reference and the explanations of problem codes, as pages for programmers."""
