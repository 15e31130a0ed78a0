package io.ottla.broker.console.action;

import io.ottla.broker.console.request.Fields;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.setting.Configured;
import io.ottla.broker.console.setting.Setting;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.provision.format.SettingUnits;
import io.ottla.broker.provision.plan.BriefRetention;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** Sets or removes one setting, and leaves all others as they are. */
record SettingChange(ClusterClient client, Configured owner) implements Action {
    @Override
    public JsonObject preview(Fields wish) throws IOException, Refusal {
        return send(wish, true);
    }

    @Override
    public boolean isUndoneBy(Supplier<Declarations> declared, Fields wish) throws Refusal {
        return !wish.has("value")
                && owner.resource().type() == ConfigResource.Type.GROUP
                && declared.get()
                        .groupSettings()
                        .getOrDefault(owner.resource().name(), Set.of())
                        .contains(wish.text("name"));
    }

    @Override
    public JsonObject apply(Fields plan) throws IOException, Refusal {
        return send(plan, false);
    }

    private JsonObject send(Fields fields, boolean validateOnly) throws IOException, Refusal {
        fields.allow(
                "name", "value", "before", "inherited", "warnings", LossCount.FIELD, Actions.APPLIED, Actions.DECLARED);
        if (!fields.names().contains("value")) {
            throw Refusal.wrong("value must be a text, or null to remove the setting");
        }
        String typed = fields.textOrNull("value");
        Setting setting = changeable(fields.text("name"));
        String value = typed == null ? null : withoutUnit(setting.name(), typed);
        if (fields.names().contains("before") && !Objects.equals(fields.textOrNull("before"), setting.value())) {
            throw new Refusal(Refusal.CONFLICT, setting.name() + " has changed since the preview: make a new one");
        }
        if (value == null && setting.source() != owner.source()) {
            throw new Refusal(Refusal.CONFLICT, setting.name() + " is not set for " + owner.title());
        }
        var edit = (value == null ? Configs.Edit.DELETE : Configs.Edit.SET).of(setting.name(), value);
        Refusal.check(owner.title(), Configs.change(client, owner.resource(), List.of(edit), validateOnly));
        JsonObject plan = new JsonObject()
                .put("name", setting.name())
                .put("before", setting.value())
                .put("value", value);
        if (validateOnly) {
            new LossCount(client)
                    .ofSetting(owner.resource(), setting.name(), value)
                    .ifPresent(loss -> plan.put(LossCount.FIELD, loss));
            addWarnings(plan, typed == null ? Map.of() : Map.of(setting.name(), typed));
        }
        return value == null ? plan.put("inherited", setting.inherited()) : plan;
    }

    private Setting changeable(String name) throws IOException, Refusal {
        Setting setting = owner.settings(client).get(name);
        if (setting == null) {
            throw Refusal.wrong("there is no setting " + name + " for " + owner.title());
        }
        if (!setting.isChangeable()) {
            throw Refusal.wrong(name
                    + (setting.isSecret()
                            ? " is a secret: change it with kafka-configs"
                            : " cannot change while the broker runs: change its file, and restart it"));
        }
        return setting;
    }

    /** Warns of a retention that seems to lack its unit. The settings must be as they were typed. */
    static JsonObject addWarnings(JsonObject plan, Map<String, String> typed) {
        List<String> warnings = BriefRetention.harms(typed).stream()
                .map(harm -> harm + ", and may lack a unit, as in 7d or 10GB.")
                .toList();
        return warnings.isEmpty() ? plan : plan.putTexts("warnings", warnings);
    }

    static String withoutUnit(String name, String value) throws Refusal {
        try {
            return SettingUnits.plain(name, value);
        } catch (IllegalArgumentException wrong) {
            throw new Refusal(Refusal.BAD_MESSAGE, wrong.getMessage());
        }
    }
}
