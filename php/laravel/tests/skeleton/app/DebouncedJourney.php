<?php

declare(strict_types=1);

namespace App;

use Illuminate\Queue\Attributes\DebounceFor;

#[DebounceFor(30)]
final class DebouncedJourney extends Journey
{
}
