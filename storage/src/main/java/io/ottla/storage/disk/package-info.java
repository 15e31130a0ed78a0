/**
 * File access. {@link io.ottla.storage.disk.Disk} works on names and folders, {@link io.ottla.storage.disk.DiskFile} on
 * the content of a file. All of storage uses files through these two interfaces only, so tests can make any single
 * operation crash, fail or run out of space. {@link io.ottla.storage.disk.FileDisk} is the implementation for real
 * disks, and {@link io.ottla.storage.disk.WindowsDisk} wraps it on Windows.
 *
 * <p>An {@link java.io.IOException} means that the disk has failed. Three subclasses are different. A
 * {@link io.ottla.storage.disk.ShortageException} is temporary. A {@link io.ottla.storage.disk.NoPermissionException}
 * or {@link io.ottla.storage.disk.NameTooLongException} concerns a single file.
 *
 * <h2>The page cache</h2>
 *
 * Replays, replicas that catch up, moves, repairs, compactions and the scrub must not displace fresh records. So their
 * data may take only a third of the memory, up to 32 GiB. Beyond that, {@code LinuxPageCache} evicts its oldest 2 MiB
 * by {@code posix_fadvise}. The writeback of such data starts at once by {@code sync_file_range}, and copies pause
 * while a sixteenth of the memory waits for it. Both calls need Linux and native access. Without them, the kernel
 * decides alone.
 *
 * <p>On overlayfs, as in a container without a volume, {@code sync_file_range} does nothing. There, the advice to evict
 * starts the writeback, and the pages are mapped meanwhile so that they stay in the cache. That needs Linux 5.14.
 *
 * <p>The broker asks what is cached ({@code mincore}) only on local file systems that use the page cache. On NFS, the
 * question would wait for the server, and ZFS has a cache of its own.
 *
 * <p>Followers write through the page cache as leaders do, although usually nobody reads their records. Evicting those
 * records, or writing them by direct I/O, shows no gain beyond the noise of the benchmark. An eviction must spare the
 * records of a failover, and slows the recovery after a kill. Direct I/O needs a copy into an aligned buffer and
 * another thread, and each acknowledgement would wait for the disk.
 */
package io.ottla.storage.disk;
