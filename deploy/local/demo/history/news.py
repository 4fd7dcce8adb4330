"""The editor's recent articles, from `news.yaml`, and the seminars of the demo world."""

from __future__ import annotations

from deploy.local.demo import world
from deploy.local.demo.history.people import People
from deploy.local.demo.history.timeline import Script, Story, Timeline, read_content
from services.notify.contract.operations.news import PublishNews, WriteNews


def story(timeline: Timeline, people: People) -> Story:
    """Write each article on its day, and publish it unless it is a draft."""
    script = Script(timeline, "news")
    for item in read_content("news")["articles"]:
        yield script.during(item["ago"])
        editor = people.staff("editor")[0]
        texts = {part: item[part] for part in ("title", "lead", "body")}
        script.call(WriteNews(slug=item["slug"], **texts), editor)
        if not item.get("draft"):
            script.call(PublishNews(slug=item["slug"]), editor)
    yield timeline.end
    editor = people.staff("editor")[0]
    for item in people.world["seminars"]:
        _, plan = world.seminar_plan(item)
        for _, request in world.seminar_steps(item, script.call(plan, editor).slug):
            script.call(request, editor)
