package io.ottla.broker.net.dispatch;

import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The items of a request, such as topics, divided by the client's access rights.
 *
 * @param refused the items that the client has no right to use, by their error
 */
public record Parted<T>(List<T> allowed, Map<ErrorCode, List<T>> refused) {

    /** Adds the errors of refused items to a response. */
    @FunctionalInterface
    public interface Addition<T, R> {
        void add(R response, List<T> refused, ErrorCode error);
    }

    /** @param errorOf returns {@link ErrorCode#NONE} for an item that the client may have */
    public static <T> Parted<T> of(List<T> items, Function<T, ErrorCode> errorOf) {
        List<T> allowed = new ArrayList<>(items.size());
        Map<ErrorCode, List<T>> refused = new EnumMap<>(ErrorCode.class);
        for (T item : items) {
            ErrorCode error = errorOf.apply(item);
            if (error == ErrorCode.NONE) {
                allowed.add(item);
            } else {
                refused.computeIfAbsent(error, any -> new ArrayList<>()).add(item);
            }
        }
        return new Parted<>(allowed, refused);
    }

    /**
     * Divides topics by the client's rights.
     *
     * @param nameOf returns null for an unknown topic id. That topic is refused here. The API's handler may know it a
     *     moment later, and would then serve it without a check of the client's right
     */
    public static <T> Parted<T> topics(
            RequestContext context, Operation operation, List<T> items, Function<T, String> nameOf) {
        return of(items, item -> errorOfTopic(context.access(), operation, nameOf.apply(item)));
    }

    public static <T> Parted<T> groups(
            RequestContext context, Operation operation, List<T> items, Function<T, String> idOf) {
        return of(
                items,
                item -> context.access().may(operation, ResourceKind.GROUP, idOf.apply(item))
                        ? ErrorCode.NONE
                        : ErrorCode.GROUP_AUTHORIZATION_FAILED);
    }

    private static ErrorCode errorOfTopic(Access access, Operation operation, String name) {
        if (name == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        return access.may(operation, ResourceKind.TOPIC, name) ? ErrorCode.NONE : ErrorCode.TOPIC_AUTHORIZATION_FAILED;
    }

    /**
     * The permit for the allowed items. If all items are refused with the same error, the whole request is refused.
     * Without the refused items, its list would be empty, which could mean all topics.
     *
     * <p>If all items are refused, but with different errors, the request is handled with an empty list. This occurs
     * only in requests for configurations and in commits of offsets. There, an empty list asks for nothing.
     *
     * @param rest returns the request with only the allowed items
     */
    public <Q, R> Permit<Q, R> permit(Function<List<T>, Q> rest, Addition<T, R> addition) {
        if (refused.isEmpty()) {
            return Permit.whole();
        }
        if (allowed.isEmpty() && refused.size() == 1) {
            return new Permit.Refused<>(refused.keySet().iterator().next());
        }
        return new Permit.Partial<>(rest.apply(allowed), response -> {
            refused.forEach((error, items) -> addition.add(response, items, error));
            return response;
        });
    }

    /** The items of a response, followed by more. */
    public static <T> List<T> joined(List<T> items, List<T> more) {
        List<T> all = new ArrayList<>(items);
        all.addAll(more);
        return all;
    }
}
