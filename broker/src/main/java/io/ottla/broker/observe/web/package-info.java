/** What the HTTP servers of a node have in common. */
package io.ottla.broker.observe.web;
