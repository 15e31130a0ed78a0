/** The APIs of logins, access control lists, SCRAM users and delegation tokens. */
package io.ottla.broker.api.security;
