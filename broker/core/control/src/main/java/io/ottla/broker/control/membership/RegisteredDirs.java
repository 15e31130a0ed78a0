package io.ottla.broker.control.membership;

import io.ottla.storage.dirs.FolderLedger;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.OptionalLong;

/**
 * The data folders as they were opened, for the registration. Those that fail later are reported one by one.
 *
 * @param tellOfLastRun whether a folder has a ledger or the marker of a clean stop. The start must check these before
 *     the broker registers
 */
public record RegisteredDirs(List<Uuid> ids, OptionalLong cleanShutdownEpoch, boolean tellOfLastRun) {
    public static RegisteredDirs of(LogDirs dirs) {
        boolean tell = false;
        for (LogDir dir : dirs.online()) {
            tell |= dir.cleanShutdown() || FolderLedger.mayBeIn(dirs.disk(), dir);
        }
        return new RegisteredDirs(
                dirs.online().stream().map(LogDir::id).toList(), dirs.cleanShutdownBrokerEpoch(), tell);
    }
}
