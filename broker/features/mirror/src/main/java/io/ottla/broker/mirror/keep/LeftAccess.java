package io.ottla.broker.mirror.keep;

import io.ottla.broker.mirror.transfer.stock.Gap;
import io.ottla.broker.mirror.transfer.stock.HiddenNames;
import io.ottla.broker.mirror.transfer.stock.TargetStock;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Quotas;
import io.ottla.broker.peer.client.Reply;
import io.ottla.broker.peer.client.ScramCredentials;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import io.ottla.controller.access.Acl;
import io.ottla.controller.image.ClientQuotasImage;
import io.ottla.controller.image.SecurityImage;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the ACLs, the users and the quotas of the source that this cluster lacks.
 *
 * @param ownUser the brokers' user at the source, who needs nothing here
 */
record LeftAccess(Round round, Optional<String> ownUser) {
    private static final String USER = "User:";

    /** @param all the ACLs of the source */
    void find(Reply<List<Acl>> all) {
        List<String> mirrors = round.followedTopics();
        if (mirrors.isEmpty()) {
            return;
        }
        List<Acl> wanted = AclCopies.concerning(all.value(), mirrors);
        if (all.isOk()) {
            compareAcls(wanted, mirrors);
        } else if (all.error() != ErrorCode.SECURITY_DISABLED) {
            noteUnreadAcls(all.reason(), mirrors);
        }
        findUsers(all.isOk() ? Optional.of(principalsIn(wanted)) : Optional.empty(), mirrors);
        findQuotas(mirrors);
    }

    private void compareAcls(List<Acl> wanted, List<String> mirrors) {
        Reply<List<Acl>> here = HiddenNames.aclsOf(round.own);
        Set<Acl> present = Set.copyOf(here.value());
        round.findings.aclsArrived(
                (int) wanted.stream().filter(present::contains).count());
        List<Acl> missing = wanted.stream()
                .filter(acl -> !present.contains(acl)
                        && !ownUser.map(name -> USER + name).equals(Optional.of(acl.principal())))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        String sentence = "this cluster lacks " + Words.some(missing.size(), "ACL") + " of the source, for "
                + Names.shown(principalsIn(missing));
        if (here.error() == ErrorCode.SECURITY_DISABLED) {
            round.findings.remark(mirrors, sentence + ". It has no authorizer, so each client may do everything");
        } else if (!here.isOk()) {
            round.findings.remark(mirrors, "the source's ACLs cannot be compared with those here: " + here.reason());
        } else if (AclCopies.areChosen(round) && round.problems().isEmpty()) {
            // They are new, and this broker has yet to hear of their copies.
            round.findings.doubt();
        } else {
            String advice = AclCopies.areChosen(round)
                    ? "'ottla mirror status' shows why they are not copied."
                    : "Run: " + copying(mirrors);
            round.findings.lack(Gap.Kind.ACLS.gap("", mirrors, sentence, advice));
        }
    }

    /** An operator who has created ACLs for the mirrors has thought of them. */
    private void noteUnreadAcls(String reason, List<String> mirrors) {
        String sentence = "the source's ACLs cannot be read (" + reason + ")";
        Reply<List<Acl>> here = HiddenNames.aclsOf(round.own);
        if (here.isOk() && AclCopies.concerning(here.value(), mirrors).isEmpty()) {
            round.findings.lack(Gap.Kind.ACLS.gap(
                    "",
                    mirrors,
                    sentence + ", and this cluster has none for the mirrors",
                    "Create them here. Or give the brokers' user Describe on the source's cluster, and run: "
                            + copying(mirrors)));
        } else {
            round.findings.remark(mirrors, sentence + ", so neither they nor its users are compared");
        }
    }

    private String copying(List<String> mirrors) {
        return new StartCommand(round.sourceName, round.choice).withAcls(mirrors);
    }

    private static Set<String> principalsIn(List<Acl> acls) {
        return acls.stream().map(Acl::principal).collect(Collectors.toCollection(TreeSet::new));
    }

    /** @param principals those in the ACLs that concern the mirrors; empty if any user may be a client */
    private void findUsers(Optional<Set<String>> principals, List<String> mirrors) {
        Set<String> here = round.view.image().security().scram().keySet().stream()
                .map(SecurityImage.ScramUser::name)
                .collect(Collectors.toSet());
        List<String> missing = keysAtSource(ScramCredentials::all).stream()
                .filter(user -> !here.contains(user) && !ownUser.equals(Optional.of(user)))
                .filter(user -> principals.isEmpty()
                        || principals.get().contains(USER + user)
                        || principals.get().contains(USER + "*"))
                .sorted()
                .toList();
        if (offersScram()) {
            missing.forEach(user -> round.findings.lack(TargetStock.missingUser(user, mirrors)));
        } else if (!missing.isEmpty()) {
            round.findings.remark(
                    mirrors, "these users log in to the source by SCRAM, which is off here: " + Names.shown(missing));
        }
    }

    private boolean offersScram() {
        return round.view.brokerConfigs().given().entrySet().stream()
                .anyMatch(each -> each.getKey().endsWith("sasl.enabled.mechanisms")
                        && each.getValue().contains("SCRAM"));
    }

    private void findQuotas(List<String> mirrors) {
        Set<ClientQuotasImage.Entity> here =
                round.view.image().quotas().byEntity().keySet();
        List<String> missing = keysAtSource(Quotas::all).stream()
                .filter(entity -> !here.contains(entity))
                .map(entity -> entity.parts().stream()
                        .map(part -> part.type() + "=" + part.name().orElse("<default>"))
                        .collect(Collectors.joining(" with ")))
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            round.findings.remark(mirrors, "the source's quotas are not copied: " + Names.shown(missing));
        }
    }

    /** Empty if the source lacks the request, as Kafka before 2.7 may. An answer with an error lists nothing. */
    private <K, V> Set<K> keysAtSource(BrokerCalls.Question<Reply<SortedMap<K, V>>> question) {
        try {
            return question.ask(round.source).value().keySet();
        } catch (IOException unsupported) {
            return Set.of();
        }
    }
}
