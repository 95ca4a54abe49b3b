"""Ballots filled in by made-up voters and scanned by made-up machines, with what is truly on each.

The printed ballot (D6) is real, the signs are of real hands; pens, paper, folds, seals, scanners and telephones are
simulated.
"""

from __future__ import annotations

import io
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache

import numpy as np
from PIL import Image, ImageDraw

from hands import Hand, drawn_hand, inked
from tally.documents.papers import print_papers
from tally.domain.election import Election
from tally.records.opening import opening_record
from tally.scanning.form import BallotForm
from tally.scanning.printed import printed_forms
from tally.scanning.registration import apply, homography, register
from tally.scanning.table_cells import find_cells

DPI = 300
MM = DPI / 25.4
Array = np.ndarray


@dataclass(frozen=True)
class Blank:
    """An empty ballot as printed, at `DPI`, with its form and where on the paper (pixels) that begins."""

    page: Image.Image
    form: BallotForm
    origin: tuple[float, float]


@dataclass(frozen=True)
class Drawn:
    """A sheet after the scanner: the picture, and what the voter wrote by column; `?` is what nobody can read."""

    picture: Image.Image
    signs: Mapping[str, str]
    device: str
    colour: bool
    hand: str = ""


@dataclass
class Voter:
    """One hand with one pen. `hands` are whose ○, ×, √ and slips it draws."""

    random: np.random.Generator
    hands: Sequence[Hand]
    size: float = field(init=False)
    pen: float = field(init=False)
    darkness: float = field(init=False)
    blue: bool = field(init=False)
    own: dict[str, list[Array]] = field(init=False, default_factory=dict)

    def __post_init__(self) -> None:
        random = self.random
        self.size, self.pen = random.uniform(4.5, 10.5), random.uniform(0.25, 0.8)
        self.darkness, self.blue = random.uniform(0.4, 1.0), random.random() < 0.4
        made_up = drawn_hand(random)
        for sign in "○×√?":
            known = [hand for hand in self.hands if sign in hand.signs]
            drawn = sign in made_up.signs and (not known or random.random() < 0.6)
            self.own[sign] = made_up.signs[sign] if drawn else known[random.integers(len(known))].signs[sign]

    def draw(self, ink: Array, sign: str, middle: tuple[float, float], most: float = 99.0) -> None:
        """Put a sign on a sheet of ink around a place, in pixels."""
        random = self.random
        drawn = self.own[sign][random.integers(len(self.own[sign]))]
        size = min(self.size * random.uniform(0.8, 1.2), most) * MM
        stretched = random.normal(0, 0.1)
        left = inked(
            drawn, (size * np.exp(stretched), size * np.exp(-stretched)), random.normal(0, 0.12), self.pen * MM
        )
        x, y = (int(at) - left.shape[0] // 2 for at in middle)
        area = ink[max(0, y) : y + left.shape[0], max(0, x) : x + left.shape[1]]
        part = left[max(0, -y) :, max(0, -x) :][: area.shape[0], : area.shape[1]]
        np.maximum(area, part * min(1.0, self.darkness * random.uniform(0.85, 1.05)), out=area)


def fill_in(blank: Blank, signs: Mapping[str, str], voter: Voter) -> Image.Image:
    """Return a ballot marked as `signs` say, by column; a name that is written in is any text."""
    random = voter.random
    boxes = blank.form.boxes
    ink = np.zeros(blank.page.size[::-1], np.float32)
    for column, sign in signs.items():
        cells = boxes[column]
        cell = cells["√×○".find(sign) if len(cells) > 1 and sign in "√×○" else 0]
        left, top, right, bottom = (
            blank.origin[at % 2] + edge * MM for at, edge in enumerate((cell.left, cell.top, cell.right, cell.bottom))
        )
        middle = ((left + right) / 2, (top + bottom) / 2)
        if sign not in ("○", "×", "√", "?", ""):  # a name
            for at in (-0.28, 0, 0.28):
                voter.draw(ink, "?", (middle[0] + at * (right - left), middle[1] + random.normal(0, 8)), 4)
        elif sign:
            off = (random.normal(0, 0.1) * (right - left), random.normal(0, 0.1) * (bottom - top))
            voter.draw(ink, sign, (middle[0] + off[0], middle[1] + off[1]))
    rows, columns = np.flatnonzero(ink.any(axis=1)), np.flatnonzero(ink.any(axis=0))
    if not len(rows):
        return blank.page.copy()
    area = (columns[0], rows[0], columns[-1] + 1, rows[-1] + 1)
    colour = (25, 45, 140) if voter.blue else (20, 20, 25)
    mask = Image.fromarray((ink[area[1] : area[3], area[0] : area[2]] * 255).astype(np.uint8))
    page = blank.page.copy()
    page.paste(colour, area, mask)
    return page


def seal(page: Image.Image, random: np.random.Generator) -> None:
    """Stamp the committee's red seal over the date, now and then a little higher."""
    draw = ImageDraw.Draw(page)
    x, y, radius = page.width * random.uniform(0.65, 0.85), page.height * random.uniform(0.58, 0.75), 21 * MM
    draw.ellipse((x - radius, y - radius, x + radius, y + radius), outline=(215, 60, 60), width=int(MM))
    draw.ellipse((x - 40, y - 40, x + 40, y + 40), fill=(215, 60, 60))


def scan(page: Image.Image, random: np.random.Generator, *, colour: bool, dpi: int = 0) -> Image.Image:
    """Return a page as an office scanner gives it: askew, folded, specked, in grey or colour, as a JPEG."""
    dpi = dpi or int(random.choice((150, 200, 200, 240, 300)))
    scale = DPI / dpi
    size = (round(page.width / scale), round(page.height / scale))
    turn, by = np.radians(random.normal(0, 1.1)), random.normal(0, 2.5 * dpi / 25.4, 2)
    corners = np.array([(0, 0), (0, size[1]), (size[0], size[1]), (size[0], 0)]) - np.array(size) / 2
    spin = np.array([(np.cos(turn), -np.sin(turn)), (np.sin(turn), np.cos(turn))]) * random.uniform(0.985, 1.015)
    source = (corners @ spin + by + np.array(size) / 2) * scale
    page = page if colour else page.convert("L")
    lid = int(random.choice((40, 235, 250)))
    out = (
        page.transform(
            size,
            Image.Transform.QUAD,
            tuple(source.ravel()),
            Image.Resampling.BILINEAR,
            fillcolor=(lid, lid, lid) if colour else lid,
        )
        if scale < 1.4
        else page.reduce(round(scale)).transform(
            size,
            Image.Transform.QUAD,
            tuple((source / round(scale)).ravel()),
            Image.Resampling.BILINEAR,
            fillcolor=(lid, lid, lid) if colour else lid,
        )
    )
    lit = np.ones(size[::-1], np.float32)
    for _ in range(random.integers(0, 3)):
        _fold(lit, random, dpi)
    for _ in range(random.integers(0, 25)):
        y, x, r = random.integers(size[1]), random.integers(size[0]), random.integers(1, 3)
        lit[y : y + r, x : x + r] = random.uniform(0.3, 0.8)
    paper = random.uniform(0.88, 1.0)
    lit *= paper
    return _developed(out, lit, random, random.uniform(0.5, 5))


def _fold(lit: Array, random: np.random.Generator, dpi: int) -> None:
    """Fold the sheet once: a line that is darker or lighter, and one half in another light."""
    view = lit if random.random() < 0.5 else lit.T
    height, width = view.shape
    at = random.uniform(0.2, 0.8) * width + np.linspace(-1, 1, height) * random.normal(0, 0.006) * width
    depth, wide = random.uniform(0.04, 0.3), random.uniform(0.15, 0.4) * dpi / 25.4
    reach = int(wide * 3) + 2
    for off in range(-reach, reach + 1):
        column = np.clip(at.astype(int) + off, 0, width - 1)
        view[np.arange(height), column] *= 1 - depth * np.exp(-(((off - at % 1) / wide) ** 2))
    view[:, int(at.mean()) :] *= random.uniform(0.94, 1.0)


def photograph(page: Image.Image, random: np.random.Generator) -> Image.Image:
    """Return a page as a telephone sees it: aslant, bent, on a table, in the light of the room."""
    longest = int(random.choice((1440, 1920, 2560)))
    size = (longest * 3 // 4, longest)
    share = random.uniform(0.78, 0.93)
    fit = min(size[0] / page.width, size[1] / page.height) * share
    corners = np.array([(0, 0), (0, 1), (1, 1), (1, 0)], float) * (page.width, page.height)
    there = (corners - np.array(page.size) / 2) * fit + np.array(size) / 2 + random.normal(0, 0.02, (4, 2)) * size[0]
    back = homography(there, corners)
    bend = random.uniform(0, 0.012) * page.height
    steps = [np.linspace(0, side, 13).astype(int) for side in size]
    nodes = np.array([[(x, y) for x in steps[0]] for y in steps[1]], float)
    source = apply(back, nodes.reshape(-1, 2)).reshape(nodes.shape)
    source[..., 1] += bend * (2 * np.clip(source[..., 0] / page.width, 0, 1) - 1) ** 2
    mesh = [
        (
            (int(steps[0][i]), int(steps[1][j]), int(steps[0][i + 1]), int(steps[1][j + 1])),
            tuple(np.concatenate([source[j, i], source[j + 1, i], source[j + 1, i + 1], source[j, i + 1]])),
        )
        for j in range(12)
        for i in range(12)
    ]
    fewer = max(1, int(1 / fit + 0.3))
    small = page.reduce(fewer)
    mesh = [(to, tuple(value / fewer for value in quad)) for to, quad in mesh]
    table = tuple(int(one) for one in random.integers(40, 170, 3))
    out = small.transform(size, Image.Transform.MESH, mesh, Image.Resampling.BILINEAR, fillcolor=table)
    rows, columns = np.mgrid[0 : size[1] : 16, 0 : size[0] : 16] / longest
    light = 0.75 + 0.25 * np.cos(random.uniform(0, 6) + 2 * rows * random.normal() + 2 * columns * random.normal())
    if random.random() < 0.4:
        edge = (rows - random.uniform(0, 1)) * random.normal() + (columns - random.uniform(0, 0.7)) * random.normal()
        light *= 1 - random.uniform(0.1, 0.4) / (1 + np.exp(-edge * 40))
    lit = np.asarray(Image.fromarray(light.astype(np.float32)).resize(size, Image.Resampling.BILINEAR))
    return _developed(out, np.clip(lit, 0.2, 1), random, random.uniform(3, 7))


def _developed(picture: Image.Image, lit: Array, random: np.random.Generator, grain: float) -> Image.Image:
    """Return a picture in its light, with the grain of the sensor and the losses of JPEG."""
    seen = np.asarray(picture).astype(np.float32)
    row, column = random.integers(0, 200, 2)
    noise = _grain()[row : row + seen.shape[0], column : column + seen.shape[1]] * grain
    seen = seen * lit[..., None] + noise[..., None] if seen.ndim == 3 else seen * lit + noise
    taken = Image.fromarray(np.clip(seen, 0, 255).astype(np.uint8))
    if random.random() < 0.15:
        taken = taken.transpose(Image.Transpose.ROTATE_180)
    kept = io.BytesIO()
    taken.save(kept, "JPEG", quality=int(random.integers(45, 92)))
    return Image.open(kept)


@cache
def _grain() -> Array:
    return np.tile(np.random.default_rng(1).normal(0, 1, (2700, 2000)).astype(np.float32), (2, 2))


def any_signs(form: BallotForm, random: np.random.Generator, slips: float = 0.0) -> dict[str, str]:
    """Return how a voter might fill in a ballot; `slips` is the share of boxes that hold no sign anybody can read."""
    signs = {}
    for column in form.boxes:
        if column.isdigit():
            signs[column] = (
                "?" if random.random() < slips else str(random.choice(("○", "×", "", "√"), p=(0.7, 0.18, 0.1, 0.02)))
            )
    return signs


def blank_ballots(election: Election) -> tuple[Blank, ...]:
    """Return the ballots of an election as they come out of the printer."""
    import pypdfium2

    record = opening_record(election)
    papers = {paper.contest: paper.files[0][1] for paper in print_papers(record, ["D6"], ["pdf"], str)}
    found = []
    for form in printed_forms(record):
        page = pypdfium2.PdfDocument(papers[form.contest])[0].render(scale=DPI / 72).to_pil().convert("RGB")
        laid = register(find_cells(page.convert("L")), form)
        assert laid is not None
        assert laid.share > 0.9
        x, y = apply(laid.to_page, np.zeros((1, 2)))[0]
        found.append(Blank(page, laid.form, (float(x), float(y))))
    return tuple(found)
