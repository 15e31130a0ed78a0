package io.ottla.controller.image;

import static org.apache.kafka.server.common.MetadataVersion.checkIfMetadataChanged;
import static org.apache.kafka.server.common.MetadataVersion.fromFeatureLevel;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.FeaturePolicy;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.server.common.Feature;
import org.junit.jupiter.api.Test;

/** Compares what each level of {@code metadata.version} allows with Kafka's own class. */
final class GatesLikeReferenceTest {
    private static Stream<MetadataVersion> versions() {
        return IntStream.rangeClosed(MetadataVersion.LOWEST, MetadataVersion.HIGHEST)
                .mapToObj(level -> new MetadataVersion((short) level));
    }

    @Test
    void eachGateOpensAtTheSameLevel() {
        assertThat(versions()).allSatisfy(version -> {
            var kafka = fromFeatureLevel(version.level());
            assertThat(version)
                    .returns(kafka.isScramSupported(), MetadataVersion::hasScram)
                    .returns(kafka.isLeaderEpochBumpRequiredOnIsrShrink(), MetadataVersion::bumpsLeaderEpochOnIsrShrink)
                    .returns(kafka.isMetadataTransactionSupported(), MetadataVersion::hasTransactions)
                    .returns(kafka.isDelegationTokenSupported(), MetadataVersion::hasDelegationTokens)
                    .returns(kafka.isControllerRegistrationSupported(), MetadataVersion::hasControllerRegistration)
                    .returns(kafka.isDirectoryAssignmentSupported(), MetadataVersion::hasDirectoryAssignment)
                    .returns(kafka.isElrSupported(), MetadataVersion::hasEligibleLeaderReplicas)
                    .returns(kafka.isCordonedLogDirsSupported(), MetadataVersion::hasCordonedDirectories)
                    .returns(
                            kafka.isCidrAclSupported(), same -> MetadataVersion.allowsAclsOfAddressRanges(same.level()))
                    .returns(kafka.isControllerUnregistrationSupported(), MetadataVersion::hasControllerUnregistration);
        });
    }

    @Test
    void recordsHaveTheSameVersions() {
        assertThat(versions()).allSatisfy(version -> {
            var kafka = fromFeatureLevel(version.level());
            assertThat(version)
                    .returns((int) kafka.registerBrokerRecordVersion(), MetadataVersion::registerBrokerRecordVersion)
                    .returns((int) kafka.partitionRecordVersion(), MetadataVersion::partitionRecordVersion)
                    .returns((int) kafka.partitionChangeRecordVersion(), MetadataVersion::partitionRecordVersion);
        });
    }

    @Test
    void theSameDowngradesWouldLoseMetadata() {
        versions()
                .forEach(from -> versions()
                        .forEach(to -> assertThat(MetadataVersion.recordsDiffer(from, to))
                                .as("from %s to %s", from, to)
                                .isEqualTo(checkIfMetadataChanged(
                                        fromFeatureLevel(from.level()), fromFeatureLevel(to.level())))));
    }

    @Test
    void eachFeatureHasTheSameRangeOfLevels() {
        Map<String, FeatureRange> ranges = new TreeMap<>();
        ranges.put(
                MetadataVersion.FEATURE,
                new FeatureRange(
                        org.apache.kafka.server.common.MetadataVersion.MINIMUM_VERSION.featureLevel(),
                        org.apache.kafka.server.common.MetadataVersion.LATEST_PRODUCTION.featureLevel()));
        for (Feature feature : Feature.PRODUCTION_FEATURES) {
            ranges.put(
                    feature.featureName(), new FeatureRange(feature.minimumProduction(), feature.latestProduction()));
        }

        assertThat(FeaturePolicy.CURRENT.supported()).isEqualTo(ranges);
    }
}
