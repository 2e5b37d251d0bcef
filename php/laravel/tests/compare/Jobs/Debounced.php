<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use Illuminate\Queue\Attributes\DebounceFor;

#[DebounceFor(1)]
final class Debounced extends Task
{
}
