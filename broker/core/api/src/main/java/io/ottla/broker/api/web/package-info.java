/**
 * What the HTTP servers of a node have in common: the metrics, the console, the schema registry and the control for
 * tests. Each is the handler of an {@link io.ottla.broker.net.http.HttpPort}, which limits its connections, memory and
 * time. All but the metrics check the {@link io.ottla.broker.api.web.KnownHosts}.
 * Routes, the sizes of bodies and the form of errors differ, and stay with each server.
 */
package io.ottla.broker.api.web;
