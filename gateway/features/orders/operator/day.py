"""The zone operator's start page: today's jobs in order of time, each with a number and a route."""

from __future__ import annotations

import asyncio
from collections import defaultdict
from datetime import date
from typing import Annotated

from fastapi import Query, Request, Response

from gateway.features.orders.contacts import contacts_of, number_to_call, route_url
from gateway.features.orders.notices import drafts_from_orders
from gateway.features.orders.operator.orders import WAITING, all_orders
from gateway.platform.rpc import or_none
from gateway.platform.session import Caller, operator
from gateway.ui.agenda import in_pairs
from gateway.ui.page import modules_off, page
from gateway.ui.routes import operator_pages
from gateway.ui.water_left_off import places_left_off
from services.cases.contract.operations.opinions import CountWaitingOpinions
from services.cases.contract.operations.zones import ListZones
from services.cases.contract.types.orders import OrderView
from services.chassis import clock

router = operator_pages()
CONFIRMED = ("accepted", "planned", "told", "started")
FINISHED = ("done", "not_in_order")


@router.get("/dagens-jobber")
async def show_day(
    request: Request,
    caller: Annotated[Caller, operator()],
    sone: Annotated[str, Query(max_length=40)] = "",
    lag: Annotated[str, Query(max_length=60)] = "",
) -> Response:
    """Show today's jobs, unfinished earlier ones, the next day's, and the orders to answer.

    `lag` is a crew's name. It filters the jobs, except those that have no crew yet.
    """
    today = clock.today()
    confirmed, finished, waiting, water_off, zones, notice_drafts = await asyncio.gather(
        all_orders(caller, status=CONFIRMED, zone=sone),
        all_orders(caller, status=FINISHED, from_=today, to=today, zone=sone),
        all_orders(caller, status=WAITING, zone=sone),
        all_orders(caller, water_off=True, zone=sone),
        caller.call(ListZones(outlines=False)),
        drafts_from_orders(caller),
    )
    days: defaultdict[date, list[OrderView]] = defaultdict(list)
    for order in (*confirmed, *finished):
        if not lag or order.crew in ("", lag):
            days[order.window.day if order.window else today].append(order)  # urgent, unscheduled
    jobs = days[today]
    overdue = [order for day in sorted(days) if day < today for order in days[day]]
    next_day = min((day for day in days if day > today), default=None)
    upcoming = days[next_day] if next_day else []
    crews = {lag, *(order.crew for order in (*confirmed, *finished))}
    return await page(
        request,
        caller,
        "operator/day.html",
        today=today,
        jobs=[order for order in jobs if order.status in CONFIRMED],
        finished=[order for order in jobs if order.status in FINISHED],
        overdue=overdue,
        next_day=next_day,
        upcoming=upcoming,
        waiting=in_pairs(waiting),
        water_off=water_off,
        left_off=await places_left_off(caller, modules_off(request, caller)),
        opinions=await or_none(caller.call(CountWaitingOpinions())),
        notice_drafts=notice_drafts,
        contacts=await contacts_of(caller, [*jobs, *overdue, *upcoming]),
        number_to_call=number_to_call,
        route_url=route_url,
        zones={each.code: each.name for each in zones.items},
        zone=sone,
        crews=[(name, name) for name in sorted(crews - {""})],
        crew=lag,
    )
