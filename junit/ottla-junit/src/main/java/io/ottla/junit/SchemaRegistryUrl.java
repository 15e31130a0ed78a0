package io.ottla.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a {@code String} parameter or field that gets the value of the client setting {@code schema.registry.url}. In a
 * cluster, it has the URLs of all brokers, separated by commas. It needs {@link OttlaTest#schemas}.
 */
@Target({ElementType.PARAMETER, ElementType.FIELD})
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface SchemaRegistryUrl {}
