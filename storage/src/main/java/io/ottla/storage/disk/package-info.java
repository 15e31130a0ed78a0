/**
 * File access. {@link io.ottla.storage.disk.Disk} works on names and folders, {@link io.ottla.storage.disk.DiskFile} on
 * the content of a file. All of storage uses files through these two interfaces only, so tests can make any single
 * operation crash, fail or run out of space. {@link io.ottla.storage.disk.FileDisk} is the implementation for real
 * disks, and {@link io.ottla.storage.disk.WindowsDisk} wraps it on Windows.
 *
 * <p>An {@link java.io.IOException} means that the disk has failed. Three subclasses are different. A
 * {@link io.ottla.storage.disk.ShortageException} is temporary. A {@link io.ottla.storage.disk.NoPermissionException}
 * or {@link io.ottla.storage.disk.NameTooLongException} concerns a single file.
 */
package io.ottla.storage.disk;
