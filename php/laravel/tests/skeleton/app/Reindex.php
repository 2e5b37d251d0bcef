<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUniqueUntilProcessing;

final class Reindex extends Step implements ShouldBeUniqueUntilProcessing
{
}
