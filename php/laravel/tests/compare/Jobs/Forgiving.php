<?php

declare(strict_types=1);

namespace App\Compare\Jobs;

final class Forgiving extends Task
{
    public bool $deleteWhenMissingModels = true;
}
