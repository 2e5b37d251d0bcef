<?php

declare(strict_types=1);

namespace App;

use Illuminate\Contracts\Queue\ShouldBeUniqueUntilProcessing;

final class Reminder extends UniqueParcel implements ShouldBeUniqueUntilProcessing
{
}
