<?php

// The floors of php/laravel/src, from the bottom. php/DESIGN.md says what each is for.

declare(strict_types=1);

return [
    'floors' => [
        ['InDoubtException', 'OuterEnvironment', 'SignalRefused'],
        ['Framework/', 'Console', 'PogodException'],
        ['Node', 'Transactions/', 'SqliteTransactions'],
        ['Settings/'],
        ['Payload/', 'Horizon/', 'Schedule/'],
        ['Current/'],
        ['Cache/', 'Reports/'],
        ['Unique/'],
        ['Pushes/'],
        ['Children/', 'Outbox/'],
        ['Steps/', 'StepsFake'],
        ['Dispatch/'],
        ['Queue/', 'Remote/'],
        [
            'HasSteps', 'HasWorkflow', 'Outbox/SweeperWorker', 'Pogod', 'PogodBroadcaster', 'PogodFake', 'Postpone',
            'Postpones', 'Reports', 'Scheduler', 'Steps',
        ],
        ['Check/', 'Dashboard/', 'Install/', 'Move/', 'Pages'],
        ['PogodServiceProvider'],
    ],
    'exceptions' => [],
];
