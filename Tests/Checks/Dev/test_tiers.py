"""The table of tiers keeps the released groups, and its first tier needs few packages."""

from harness import ROOT, output_of

RELEASED_GROUPS = """quick demo services letters statistics faults examples broker pages releases chart kubernetes tools
    optimised chaos cluster updates users servers kubernetes-long kubernetes-ha kubernetes-ipv6 kubernetes-prod package shipped
    containers compose sanitizers fuzz kubernetes-keda""".split()


def test_released_group_names_still_select_parts():
    assert {line.split()[0] for line in output_of(ROOT / "dev", "test", "--list").splitlines()} >= set(RELEASED_GROUPS)


def test_default_tier_installs_no_large_packages(checkout):
    with open(checkout / ".dev/setup.bash", "a") as script:
        script.write('setup() { say "$@"; }\n')
    large = {"default-jdk-headless", "golang-go", "chromium"}
    assert large <= set(output_of(checkout / "dev", "setup", "--all").split())
    assert not large & set(output_of(checkout / "dev", "setup").split())
