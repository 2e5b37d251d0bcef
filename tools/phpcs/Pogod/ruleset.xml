<?xml version="1.0"?>
<ruleset name="Pogod">
    <description>PSR-12 for all PHP, and declared types in the source. scripts/lint-php.sh chooses the files.</description>

    <rule ref="PSR12"/>

    <!-- Tests have scripts that declare something and run it, and classes that belong together. -->
    <rule ref="PSR1">
        <exclude-pattern>*/(tests|testdata)/*</exclude-pattern>
    </rule>
    <rule ref="Generic.PHP.RequireStrictTypes">
        <exclude-pattern>*/(tests|testdata)/*</exclude-pattern>
    </rule>
    <rule ref="Pogod.Types.Declared">
        <exclude-pattern>*/(tests|testdata)/*</exclude-pattern>
    </rule>
</ruleset>
