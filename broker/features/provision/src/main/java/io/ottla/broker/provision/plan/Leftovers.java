package io.ottla.broker.provision.plan;

import io.ottla.broker.peer.client.Quotas;
import io.ottla.controller.access.Acl;
import io.ottla.controller.image.ScramMechanism;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names the passwords, ACLs and quotas that Strimzi would take from the declared users. A plan leaves them alone, since
 * other files or tools may own them.
 */
public final class Leftovers {
    private final Declared declared;
    private final Found found;
    private final Set<String> principalsWithAcls;

    public Leftovers(Declared declared, Found found) {
        this.declared = declared;
        this.found = found;
        this.principalsWithAcls = found.acls().stream().map(Acl::principal).collect(Collectors.toSet());
    }

    /** A move between a password and a certificate changes a user's name. The former name keeps all that it had. */
    public List<Problem> ofFormerLogins() {
        Set<String> names = declared.users().stream().map(Declared.User::name).collect(Collectors.toSet());
        List<Problem> problems = new ArrayList<>();
        for (Declared.User user : declared.users()) {
            var former = new Declared.User(
                    user.place(), user.otherName(), false, Optional.empty(), Optional.empty(), Optional.empty());
            if (!names.contains(former.name())) {
                undeclaredParts(former)
                        .ifPresent(
                                parts -> problems.add(
                                        Problem.lasting(
                                                user.place(),
                                                "the login is " + user.name() + ", but the user " + former.name()
                                                        + " still has " + parts
                                                        + "; remove that with 'ottla configs' and 'ottla kafka-acls', or declare both users")));
            }
        }
        return problems;
    }

    public List<String> ofDeclaredUsers() {
        return declared.users().stream()
                .flatMap(
                        user -> undeclaredParts(user)
                                .map(parts -> "the user " + user.name() + " keeps what the files leave out: " + parts)
                                .stream())
                .toList();
    }

    /** Names the users whose password was set elsewhere, and not for each needed mechanism. */
    public List<String> ofSingleMechanisms(NeededMechanisms needed) {
        return declared.users().stream()
                .filter(Declared.User::usesScram)
                .map(Declared.User::name)
                .filter(found.scramUsers()::containsKey)
                .flatMap(name -> needed.all().stream()
                        .filter(mechanism -> !found.scramUsers().get(name).contains(mechanism))
                        .map(mechanism -> "the user " + name + " has no password for " + mechanism.saslName()))
                .toList();
    }

    private Optional<String> undeclaredParts(Declared.User user) {
        List<String> parts = new ArrayList<>();
        Set<ScramMechanism> mechanisms = found.scramUsers().getOrDefault(user.name(), Set.of());
        if (!user.usesScram() && !mechanisms.isEmpty()) {
            parts.add("a password for "
                    + mechanisms.stream().sorted().map(ScramMechanism::saslName).collect(Collectors.joining(" and ")));
        }
        if (user.acls().isEmpty() && principalsWithAcls.contains(Declared.User.PRINCIPAL_TYPE + user.name())) {
            parts.add("ACLs");
        }
        if (user.quotas().isEmpty()
                && !found.quotas()
                        .getOrDefault(Quotas.ofUser(user.name()), Map.of())
                        .isEmpty()) {
            parts.add("quotas");
        }
        return parts.isEmpty() ? Optional.empty() : Optional.of(String.join(", ", parts));
    }
}
