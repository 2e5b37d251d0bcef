<?php

// The schedule of SeparateNodesTest.

declare(strict_types=1);

namespace App\Nodes;

use App\Ledger;

$schedule->call(fn () => meet('everywhere', 3));

$schedule->call(fn () => Ledger::add('on one server', node()))->name('one')->onOneServer();

$schedule->call(function (): void {
    Ledger::add('without overlapping', node());
    awaitLedger('gate');
})->name('serial')->withoutOverlapping();
