<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

use Illuminate\Contracts\Queue\ShouldBeUniqueUntilProcessing;

final class UniqueUntilProcessing extends Unique implements ShouldBeUniqueUntilProcessing
{
}
