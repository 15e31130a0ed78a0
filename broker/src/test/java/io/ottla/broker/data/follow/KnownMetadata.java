package io.ottla.broker.data.follow;

import io.ottla.controller.ImageListener;
import io.ottla.controller.Metadata;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.io.Uuid;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;

/** For tests of followers: metadata with the cluster's image only. All other methods throw. */
record KnownMetadata(Supplier<ClusterImage> current) implements Metadata {
    @Override
    public ClusterImage image() {
        return current.get();
    }

    @Override
    public void addListener(ImageListener listener) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Set<Uuid> deletedTopics() {
        throw new UnsupportedOperationException();
    }

    @Override
    public QuorumInfo quorum() {
        throw new UnsupportedOperationException();
    }

    @Override
    public SortedMap<String, Short> finalizedFeatures() {
        throw new UnsupportedOperationException();
    }
}
