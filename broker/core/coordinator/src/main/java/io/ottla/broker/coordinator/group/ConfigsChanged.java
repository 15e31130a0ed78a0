package io.ottla.broker.coordinator.group;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ConfigsImage;

/** The configuration of the broker and of the groups in a new cluster image. */
record ConfigsChanged(BrokerConfigs broker, ConfigsImage groups) implements GroupEvent.Volatile {}
