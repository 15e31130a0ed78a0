package io.ottla.broker.config;

import io.ottla.broker.data.cleaner.CleanerSettings;
import io.ottla.broker.data.logs.HousekeepingIntervals;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.storage.log.SpaceReserve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Settings for the data folders and for work on all logs. Settings of single topics, such as retention and segment
 * size, are in the topic configurations.
 *
 * @param logDirs the data folders, as absolute paths; at least one
 * @param metadataLogDir the data folder with {@code __cluster_metadata-0}
 * @param deleteOnClose whether the folders are temporary, so that a graceful stop deletes them
 * @param recoveryThreadsPerLogDir how many logs of one folder are recovered at a time
 * @param moveThreads how many threads copy replicas to other data folders
 * @param reserve how much of a volume stays free of records
 * @param housekeeping the intervals of periodic work on the logs, such as retention
 * @param producerIdExpirationMs a producer expires after this time without a write
 * @param cleaner the settings for compaction
 */
public record StorageSettings(
        List<Path> logDirs,
        Path metadataLogDir,
        boolean deleteOnClose,
        int recoveryThreadsPerLogDir,
        int moveThreads,
        SpaceReserve reserve,
        HousekeepingIntervals housekeeping,
        int producerIdExpirationMs,
        CleanerSettings cleaner) {

    /** @param temporary whether to create a temporary folder, and use it instead of the configured ones */
    static StorageSettings of(ConfigValues values, Map<String, String> given, boolean temporary) {
        SpaceReserve reserve = reserve(given);
        List<Path> dirs = temporary ? List.of(temporaryFolder()) : readLogDirs(values);
        return new StorageSettings(
                dirs,
                temporary ? dirs.getFirst() : readMetadataLogDir(values, dirs),
                temporary,
                values.intValue("num.recovery.threads.per.data.dir"),
                moveThreads(values, dirs.size()),
                reserve,
                HousekeepingIntervals.of(values),
                values.intValue("producer.id.expiration.ms"),
                CleanerSettings.of(values));
    }

    /** The number of threads that move replicas between data folders. By default, one thread for each folder. */
    private static int moveThreads(ConfigValues values, int dirs) {
        String key = "num.replica.alter.log.dirs.threads";
        return values.get(key) == null ? dirs : values.intValue(key);
    }

    private static SpaceReserve reserve(Map<String, String> given) {
        OptionalLong bytes =
                OttlaKeys.number(given, OttlaKeys.DISK_RESERVE_BYTES, "a whole number of bytes, at least 0");
        return bytes.isPresent() ? new SpaceReserve(bytes) : SpaceReserve.DEFAULT;
    }

    public static List<Path> readLogDirs(ConfigValues values) {
        String key = values.get("log.dirs") == null ? "log.dir" : "log.dirs";
        return values.list(key).stream().map(dir -> absolute(key, dir)).toList();
    }

    public static Path readMetadataLogDir(ConfigValues values, List<Path> logDirs) {
        String key = "metadata.log.dir";
        return values.optionalText(key).map(dir -> absolute(key, dir)).orElseGet(logDirs::getFirst);
    }

    public static Path absolute(String key, String folder) {
        if (folder.contains("${")) {
            // Otherwise the broker would create a folder such as "${HOME}", and start there without its data.
            throw SettingsException.wrong(key, folder, "a path without variables, since they are not replaced");
        }
        try {
            return Path.of(folder).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw SettingsException.wrong(
                    key,
                    folder,
                    "a path that can be written in the system's encoding, " + System.getProperty("sun.jnu.encoding"));
        }
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("ottla-");
        } catch (IOException e) {
            throw new SettingsException("cannot create a temporary folder: " + e.getMessage());
        }
    }
}
