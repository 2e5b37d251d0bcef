<?php

// The browser's check knows the number of the line that charges.

declare(strict_types=1);

require_once dirname(__DIR__, 2) . '/vendor/acme/pay/src/Gateway.php';

return function (Pogod\Job $job): void {
    $job->step('reserve', fn () => 1);
    $job->step('charge', function () use ($job): void {
        (new Acme\Pay\Gateway())->charge(json_decode($job->payload)->card);
    });
};
