"""Sums up a run of scripts/test from Maven's reports. The last line has the counts; the status is 1 after a failure."""

import argparse
import re
import sys
from collections import defaultdict
from dataclasses import dataclass
from pathlib import Path
from xml.etree import ElementTree

BUDGET = Path("integration-tests/src/test/budget.txt")
RUN = Path(".usher")
# The reason of a test that needs something of the machine that cannot be installed.
UNSUPPORTED = "unsupported here:"
# As in Budget.java: so many classes of unit tests run at a time during the build.
UNIT_PROCESSES = 4
SLOW_SECONDS = 10
ERROR_LINES = 24


@dataclass(frozen=True)
class Case:
    """One test. A variant repeats it on another JDK, transport or Debian release."""

    qualified_class: str
    variant: str
    method: str
    seconds: float
    error: str
    skip_reason: str | None

    @property
    def class_name(self) -> str:
        return self.qualified_class.rpartition(".")[2]

    @property
    def name(self) -> str:
        return f"{self.class_name}#{self.method}" if self.method else self.class_name

    @property
    def selector(self) -> str:
        """The argument of --only. Names of unit tests are not unique, and not all of them are methods."""
        return self.qualified_class if self.class_name.endswith("Test") else self.name


def read_case(element: ElementTree.Element, suite: str) -> Case:
    qualified_class, _, variant = suite.rstrip(")").partition("(")
    errors = [child.text or child.tag for child in element if child.tag in ("failure", "error")]
    skipped = element.find("skipped")
    # The reason for a disabled test is an attribute; that for a failed assumption starts a stack trace.
    reason = None if skipped is None else skipped.get("message") or (skipped.text or "").partition("\n")[0]
    return Case(
        qualified_class.partition("$")[0],
        variant,
        re.split(r"\W", element.get("name", ""))[0],
        float(element.get("time", 0)),
        "\n".join(errors),
        reason and reason.rpartition("Assumption failed: ")[2],
    )


def read_reports(folders: list[Path]) -> tuple[list[Case], dict[str, float]]:
    """Returns the tests, and the seconds of each class and method that has run."""
    cases: list[Case] = []
    seconds: dict[str, float] = defaultdict(float)
    for report in sorted(file for folder in folders for file in folder.glob("TEST-*.xml")):
        suite = ElementTree.parse(report).getroot()
        name = suite.get("name", "")
        found = [read_case(element, name) for element in suite.iter("testcase")]
        cases += found
        if "(" not in name:
            seconds[name.rpartition(".")[2].partition("$")[0]] += float(suite.get("time", 0))
            for case in found:
                seconds[case.name] += case.seconds if case.method else 0
    return cases, dict(seconds)


def shorten(trace: str) -> list[str]:
    """Keeps the messages, and the frames in test classes. The cause of a script's failure is at the end of its text."""
    lines = [
        line
        for line in trace.splitlines()
        if line.strip() and not re.match(r"\s+(at (?!io\.usher\.\S*(Test|IT|Stories)\.)|\.\.\. \d+ )", line)
    ]
    if len(lines) > ERROR_LINES:
        lines[ERROR_LINES // 2:-ERROR_LINES // 2] = ["[...]"]
    return [line[:300] for line in lines]


def print_failure(case: Case, seed: str) -> None:
    print(f"FAILED: {case.name}{' with ' + case.variant if case.variant else ''}, seed {seed}")
    for line in shorten(case.error):
        print(f"    {line}")
    print(f"  Repeat it alone: scripts/test --only {case.selector} --seed {seed}")


def compare_with_budget(seconds: dict[str, float]) -> None:
    """Writes the table with the times of this run, and prints the rows that are far off."""
    for fixture, took in re.findall(r"(?m)^fixture (\w+) started in (\d+) s", read(RUN / "test.log")):
        seconds[f"fixture:{fixture}"] = float(took)
    seconds.update((line.split()[0], float(line.split()[1])) for line in read(RUN / "times").splitlines())
    rows = [line.split() for line in read(BUDGET).splitlines() if line and not line.startswith("#")]
    for step, groups in (("step:quick-build", ["quick"]), ("step:build", ["quick", "core"])):
        if step in seconds:
            unit_tests = {name for group, _, name in rows if group in groups and re.fullmatch(r"\w+Test", name)}
            seconds[step] -= sum(seconds.get(name, 0) for name in unit_tests) / UNIT_PROCESSES
    listed = {name for _, _, name in rows}
    rows += [["?", "0", name] for name in sorted(seconds.keys() - listed) if name.endswith("Test")]
    with (RUN / "measured").open("w") as table:
        for group, recorded, name in rows:
            if name in seconds:
                took, expected = round(seconds[name]), int(recorded.lstrip("~"))
                print(f"{group:<19} {took:>4}  {name}", file=table)
                if abs(took - expected) > SLOW_SECONDS and not expected / 2 <= took <= expected * 2:
                    print(f"budget: {name} took {took} s, and has {f'{expected} s' if expected else 'no row'}")


def read(file: Path) -> str:
    return file.read_text(encoding="utf-8", errors="replace")


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", required=True)
    parser.add_argument("--repeat", default="", help="the command that repeats the whole run")
    parser.add_argument("--allow-skips", action="store_true")
    parser.add_argument("--counts", nargs=3, type=int, required=True, help="passed, failed and skipped elsewhere")
    parser.add_argument("folders", nargs="*", type=Path, help="the folders with reports")
    return parser.parse_args()


def main() -> int:
    arguments = parse_arguments()
    passed, failed, skipped = arguments.counts
    cases, seconds = read_reports(arguments.folders)
    planned = [name for name in read(RUN / "plan").split() if ":" not in name]
    missing = [name for name in planned if name not in seconds]
    if planned:
        compare_with_budget(seconds)
    for case in cases:
        if case.error:
            print_failure(case, arguments.seed)
            failed += 1
        elif case.skip_reason is None:
            passed += 1
        elif arguments.allow_skips or UNSUPPORTED in case.skip_reason:
            print(f"skipped: {case.name}: {case.skip_reason}")
            skipped += 1
        else:
            print(f"FAILED: {case.name} is required, but was skipped: {case.skip_reason}")
            failed += 1
    if missing:
        print(f"FAILED: {len(missing)} planned tests did not run: {' '.join(missing[:10])}")
        failed += len(missing)
    if passed + failed + skipped == 0:
        print("FAILED: no test ran")
        failed += 1
    if failed and arguments.repeat:
        print(f"Repeat the whole run in the same order: {arguments.repeat}")
    print(f"{passed} passed, {failed} failed, {skipped} skipped")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
