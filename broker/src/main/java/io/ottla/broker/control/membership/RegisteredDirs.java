package io.ottla.broker.control.membership;

import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.OptionalLong;

/** The data folders as they were opened, for the registration. Those that fail later are reported one by one. */
public record RegisteredDirs(List<Uuid> ids, OptionalLong cleanShutdownEpoch) {
    public static RegisteredDirs of(LogDirs dirs) {
        return new RegisteredDirs(dirs.online().stream().map(LogDir::id).toList(), dirs.cleanShutdownBrokerEpoch());
    }
}
