package io.ottla.broker.api.config;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ClientQuotasImage.Entity;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeClientQuotasRequest;
import io.ottla.wire.message.DescribeClientQuotasResponse;
import io.ottla.wire.message.DescribeClientQuotasResponse.EntityData;
import io.ottla.wire.message.DescribeClientQuotasResponse.EntryData;
import io.ottla.wire.message.DescribeClientQuotasResponse.ValueData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * DescribeClientQuotas, versions 0 and 1 (KIP-546): returns the quotas of the entities that match a filter, sorted by
 * entity and key.
 */
final class DescribeClientQuotasHandler
        implements ApiHandler<DescribeClientQuotasRequest, DescribeClientQuotasResponse> {
    private final Supplier<ClusterImage> images;

    DescribeClientQuotasHandler(Supplier<ClusterImage> images) {
        this.images = images;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_CLIENT_QUOTAS;
    }

    @Override
    public Permit<DescribeClientQuotasRequest, DescribeClientQuotasResponse> permit(
            RequestContext context, DescribeClientQuotasRequest request) {
        return Permit.cluster(context, Operation.DESCRIBE_CONFIGS);
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeClientQuotasRequest request,
            Responder<DescribeClientQuotasResponse> responder) {
        Optional<ApiError> refusal = QuotaFilter.refusalOf(request);
        if (refusal.isPresent()) {
            responder.send(refused(refusal.get()));
            return;
        }
        QuotaFilter filter = new QuotaFilter(request);
        List<EntryData> entries = new ArrayList<>();
        images.get().quotas().byEntity().forEach((entity, quotas) -> {
            if (filter.matches(entity)) {
                entries.add(entry(entity, quotas));
            }
        });
        responder.send(new DescribeClientQuotasResponse().entries(entries));
    }

    private static EntryData entry(Entity entity, Map<String, Double> quotas) {
        List<ValueData> values = new ArrayList<>();
        quotas.forEach((key, value) -> values.add(new ValueData().key(key).value(value)));
        return new EntryData()
                .entity(entity.parts().stream()
                        .map(part -> new EntityData()
                                .entityType(part.type())
                                .entityName(part.name().orElse(null)))
                        .toList())
                .values(values);
    }

    private static DescribeClientQuotasResponse refused(ApiError error) {
        return new DescribeClientQuotasResponse()
                .errorCode(error.code().code())
                .errorMessage(error.message())
                .entries(null);
    }

    @Override
    public Optional<DescribeClientQuotasResponse> failure(
            RequestContext context, DescribeClientQuotasRequest request, ErrorCode error) {
        return Optional.of(refused(new ApiError(error, null)));
    }
}
