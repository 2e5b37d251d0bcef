<?php

declare(strict_types=1);

namespace App\Compare;

use App\Compare\Jobs\Task;
use App\Compare\Tenancy\Returning;
use App\Compare\Tenancy\Staying;
use Illuminate\Support\Facades\Artisan;

$own = fn (string ...$tenants) => array_map(fn (string $name) => "$name has database $name, cache $name", $tenants);
$scenarios = [];

foreach (['staying' => Staying::class, 'returning' => Returning::class] as $way => $tenancy) {
    $scenarios += [
        "$way, jobs in a row" => new Scenario(
            fn () => array_map($tenancy::push(...), ['ada', 'ada', 'bob', 'bob', null, 'ada']),
            $own('ada', 'ada', 'bob', 'bob', 'central', 'ada'),
        ),
        "$way, a retry and a failure" => new Scenario(
            fn () => $tenancy::push('ada', 'throw', tries: 2),
            [...$own('ada', 'ada', 'ada'), 'failed record ada *'],
        ),
        "$way, a release after another tenant" => new Scenario(
            function () use ($tenancy) {
                $tenancy::push('bob');
                $tenancy::push('ada', 'release, work', tries: 2);
            },
            $own('bob', 'ada', 'ada'),
        ),
        "$way, a crash" => new Scenario(
            fn () => $tenancy::push('bob', 'crash'),
            [...$own('bob'), 'boot', 'failed() bob *', ...$own('bob')],
        ),
        "$way, a time-out" => new Scenario(
            fn () => $tenancy::push('ada', 'hang', timeout: Task::TIMEOUT),
            [...$own('ada'), 'failed() ada TimeoutExceededException(*', ...$own('ada'), 'boot'],
        ),
        "$way, queue:retry" => new Scenario(
            function () use ($tenancy) {
                $tenancy::push('bob', 'throw');
                yield;
                Artisan::call('queue:retry', ['id' => ['all']]);
                yield;
            },
            ['JobRetryRequested *', ...$own('bob', 'bob')],
        ),
    ];
}

return $scenarios;
