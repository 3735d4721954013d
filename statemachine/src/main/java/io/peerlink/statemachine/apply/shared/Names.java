package io.peerlink.statemachine.apply.shared;

/** Checks the storage constraints on names. The edge enforces the full naming rules, which may change between versions. */
public final class Names {
    private Names() {}

    /** Returns true if the name is not empty and contains neither the key separator (a zero byte) nor the id separator {@code ~}. */
    public static boolean isStorable(String name) {
        return !name.isEmpty() && name.indexOf(0) < 0 && name.indexOf('~') < 0;
    }
}
