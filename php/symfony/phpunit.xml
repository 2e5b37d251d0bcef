<?xml version="1.0" encoding="UTF-8"?>
<!-- Run by `make test-symfony` in the root of the repository. The option display-skipped says why tests are skipped. -->
<phpunit bootstrap="tests/bootstrap.php" cacheResult="false" colors="true"
         failOnRisky="true" failOnWarning="true" displayDetailsOnTestsThatTriggerWarnings="true">
    <testsuites>
        <testsuite name="symfony">
            <directory>tests</directory>
        </testsuite>
    </testsuites>
    <extensions>
        <bootstrap class="Pogod\Tests\Cleaner"/>
    </extensions>
</phpunit>
