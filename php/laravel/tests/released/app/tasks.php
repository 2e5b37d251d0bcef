<?php

declare(strict_types=1);

$schedule->call(fn () => App\Story::note('task'))->name('task')->withoutOverlapping();
