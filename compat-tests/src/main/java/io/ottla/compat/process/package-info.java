/**
 * The brokers that tests and benchmarks run against, each in its own process.
 *
 * <h2>One broker</h2>
 *
 * <p>A {@link io.ottla.compat.process.Target} is either Ottla, started from its packaged distribution, or Apache Kafka,
 * started from its jars. Both take the same {@link io.ottla.compat.process.TargetSettings}, so a test that uses a
 * {@code Target} runs on both. By default, each broker has free loopback ports, a log directory and a log file of its
 * own.
 *
 * <h2>A cluster</h2>
 *
 * <p>A {@link io.ottla.compat.process.ProcessCluster} is a set of targets with one quorum. It chooses their folders,
 * ports, listeners and voters, formats and starts them, and cleans up. {@link io.ottla.compat.process.ClusterBuilder}
 * has the choices, such as the number and kind of nodes, and TLS.
 *
 * <pre>{@code
 * try (ProcessCluster cluster = ProcessCluster.in(folder).replicated().start();
 *         Admin admin = cluster.admin()) {
 *     Target leader = cluster.activeController();
 *     leader.kill();
 *     // The other two nodes go on.
 *     leader.start();
 * }
 * }</pre>
 *
 * <h2>Disks, networks and clocks</h2>
 *
 * <p>Each node can have its own disk, network and clock, so that a test can harm one node alone. Disks and networks need
 * root, and clocks need libfaketime. A test is skipped on a machine that lacks them.
 *
 * <pre>{@code
 * assumeTrue(Networks.arePermitted());
 * try (ProcessCluster cluster = ProcessCluster.in(folder).networks(Networks.of(3)).create()) {
 *     assumeTrue(cluster.mountDisks(node -> SmallDisk.mount(node, 256 << 20)));
 *     assumeTrue(cluster.fakeClocks());
 *     cluster.format();
 *     cluster.start();
 *
 *     cluster.disk(1).fillUp();
 *     cluster.networks().cutOff(2);
 *     cluster.setClock(3, Duration.ofDays(365));
 * }
 * }</pre>
 *
 * <p>The cluster knows nothing of topics, workloads and verdicts. Those belong to its users.
 */
package io.ottla.compat.process;
