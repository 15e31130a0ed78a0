"""Checks that the dashboard and the alert rules show a known load. The script 'run' starts it."""

import json
import shutil
import sys
import tempfile
import time
from pathlib import Path

from cluster import NODES, ROOT, Cluster, Prometheus, TieredBroker, await_value

RATE_INTERVAL_S = 10
ORDERS = 500
CONSUMED = 100
STEADY_PER_S = 200
STEADY_BYTES = 1000
KILLED = 3
TIERED_BYTES = 10_000

# Alerts that depend on the machine and its load. This test ignores them; alerts-*.yml have cases for them.
OF_THE_MACHINE = {
    "OttlaDiskFillsUp",
    "OttlaDiskNearlyFull",
    "OttlaRequestsWait",
    "OttlaWarningFinding",
    "OttlaWritesSlow",
}


def one(expected):
    return lambda found: list(found.values()) == [expected]


def of_each_node(check):
    return lambda found: len(found) == NODES and all(check(value) for value in found.values())


def near(value, expected):
    return 0.7 * expected < value < 1.5 * expected


def steady(expected):
    """The topic 'steady' has the expected rate, and the idle topic 'orders' has none."""
    return lambda found: near(found[("topic", "steady"),], expected) and found[("topic", "orders"),] == 0


def slow_group(check):
    return lambda found: check(found[("group", "slow"), ("topic", "orders")])


def workers(check):
    return lambda found: check(found[("group", "workers"), ("topic", "steady")])


def panels(began):
    """The checks of the values that the panels of the dashboard show, by the title of the panel."""
    return {
        "Nodes that respond": one(NODES),
        "Active controllers": one(1),
        "Partitions without a leader": one(0),
        "Partitions that refuse acks=all": one(0),
        "Partitions that lack a replica": one(0),
        "Fenced brokers": one(0),
        "Damaged replicas": one(0),
        "Replicas aside": one(0),
        "Repaired replicas": one(0),
        "Disks that hang": one(0),
        "Committed records truncated": one(0),
        "Logs in doubt": one(0),
        "Partitions that wait for logs": one(0),
        "Controllers that catch up": one(0),
        "Written bytes": steady(STEADY_PER_S * STEADY_BYTES),
        "Read bytes": lambda found: near(found[("topic", "steady"),], STEADY_PER_S * STEADY_BYTES),
        "Written records": steady(STEADY_PER_S),
        "Size": lambda found: ORDERS * 10 < found[("topic", "orders"),] < ORDERS * 100 < found[("topic", "steady"),],
        "Lag in records": slow_group(lambda lag: lag == ORDERS - CONSUMED),
        "Lag in time": slow_group(lambda age: 1 < age <= time.time() - began),
        "Records in flight": workers(lambda held: 0 <= held < 10 * STEADY_PER_S),
        "Accepted records": workers(lambda rate: near(rate, STEADY_PER_S)),
        "Retries": workers(lambda rate: rate == 0),
        "Dead letters": workers(lambda letters: letters == 0),
        "Free space": of_each_node(lambda free: near(free, shutil.disk_usage(tempfile.gettempdir()).free)),
        "Share in use": of_each_node(lambda share: 0 < share < 1),
        "Requests": lambda found: found[("api", "Produce"),] > 0 and found[("api", "Fetch"),] > 0,
        "Errors": lambda found: found[("api", "CreateTopics"), ("error", "TOPIC_ALREADY_EXISTS")] > 0,
        "Time of a request, 99th percentile": lambda found: 0 < found[("api", "Produce"),] < 10,
        "Waiting messages": of_each_node(lambda queued: 0 <= queued < 1000),
        "CPU": of_each_node(lambda cores: 0 < cores < 64),
        "Memory": of_each_node(lambda size: 50e6 < size < 2e9),
        "Heap": of_each_node(lambda share: 0 < share < 1),
        "Garbage collection": of_each_node(lambda share: 0 <= share < 0.5),
        "Open files": of_each_node(lambda share: 0 < share < 1),
        "Versions": one(NODES),
        "Remote size": lambda found: near(found[("topic", "tiered"),], TIERED_BYTES),
        "Uploaded bytes": lambda found: sum(found.values()) > 0,
        "Oldest waiting segment": one(0),
        "Failures of the store": one(0),
    }


def check_dashboard(cluster, tiered, prometheus, began):
    dashboard = json.loads((ROOT / "package/monitoring" / "dashboard.json").read_text())
    shown = {panel["title"]: panel for panel in dashboard["panels"] if panel["type"] != "row"}
    expected = panels(began)
    assert shown.keys() == expected.keys(), f"panels without a check, or the reverse: {shown.keys() ^ expected.keys()}"
    for title, panel in shown.items():
        expression = panel["targets"][0]["expr"]
        job = "tiered" if "ottla_tier_" in expression else "ottla"
        query = expression.replace("$job", job).replace("$__rate_interval", f"{RATE_INTERVAL_S}s")
        last = {}

        def holds(title=title, query=query, last=last):
            last["found"] = prometheus.query(query)
            try:
                return expected[title](last["found"]) or None
            except KeyError:
                return None

        try:
            if title == "Errors":
                create(cluster, "orders")
            if title == "Uploaded bytes":
                tiered.send(TIERED_BYTES)
            await_value(title, holds)
        except AssertionError as late:
            raise AssertionError(f"the panel '{title}' shows {last['found']}") from late
        print(f"ok  {title}", flush=True)


def create(cluster, topic, *options):
    return cluster.tool("kafka-topics", "--create", "--topic", topic, *options)


def alerts(prometheus):
    """The alerts whose conditions are met now, even if their time ('for') is not over."""
    rules = prometheus.rules()
    unhealthy = [rule["name"] + ": " + rule["lastError"] for rule in rules if rule["health"] == "err"]
    assert not unhealthy, unhealthy
    return {rule["name"] for rule in rules if prometheus.query(rule["query"])} - OF_THE_MACHINE


def check_alerts(cluster, prometheus):
    found = alerts(prometheus)
    assert not found, f"alerts on a healthy cluster: {found}"
    print("ok  no alert on a healthy cluster", flush=True)
    cluster.kill(KILLED)
    expected = {
        "OttlaNodeDown",
        "OttlaPartitionsOffline",
        "OttlaWritesRefused",
        "OttlaReplicasMissing",
        "OttlaBrokerFenced",
        "OttlaBadFinding",
    }
    await_value(f"the alerts after a kill are {expected}", lambda: alerts(prometheus) == expected or None)
    down = prometheus.query(next(rule["query"] for rule in prometheus.rules() if rule["name"] == "OttlaNodeDown"))
    assert list(down) == [(("instance", cluster.instance(KILLED)),)], down
    assert prometheus.query("sum(ottla_cluster_offline_partitions)") == {(): 1}
    print("ok  a killed broker raises its alerts, and no others", flush=True)


def load(cluster):
    """Makes a topic with a steady load, one with a slow group, and two that suffer when a broker is killed."""
    cluster.tool("kafka-console-producer", "--topic", "orders", text="".join(f"order {i}\n" for i in range(ORDERS)))
    cluster.tool(
        "kafka-console-consumer", "--topic", "orders", "--group", "slow", "--from-beginning",
        "--max-messages", str(CONSUMED))
    create(cluster, "strict", "--partitions", "1", "--config", "min.insync.replicas=3")
    create(cluster, "single", "--replica-assignment", str(KILLED))
    # The steady load begins late and sends few requests, since it would slow down the other tools.
    cluster.start_tool(
        "kafka-producer-perf-test", "--topic", "steady", "--num-records", "1000000", "--record-size", str(STEADY_BYTES),
        "--throughput", str(STEADY_PER_S), "--command-property", "linger.ms=100")
    cluster.start_tool("kafka-console-share-consumer", "--topic", "steady", "--group", "workers")
    # The topic exists, so this request adds to the errors. The check of the panel 'Errors' repeats it.
    create(cluster, "orders")


def main():
    folder = Path(tempfile.mkdtemp(prefix="ottla-monitoring-"))
    began = time.time()
    running = []
    try:
        cluster = Cluster(folder)
        running.append(cluster)
        tiered = TieredBroker(folder, cluster.first_spare_port)
        running.append(tiered)
        tiered.create_topic()
        tiered.send(TIERED_BYTES)
        prometheus = Prometheus(cluster, tiered, folder)
        running.append(prometheus)
        load(cluster)
        check_dashboard(cluster, tiered, prometheus, began)
        check_alerts(cluster, prometheus)
    except AssertionError as failure:
        print(f"FAILED  {failure}\nthe logs and data of this test are kept in {folder}", file=sys.stderr)
        return 1
    finally:
        for part in reversed(running):
            part.close()
    shutil.rmtree(folder)
    print(f"all queries are right, after {time.time() - began:.0f} s")
    return 0


sys.exit(main())
