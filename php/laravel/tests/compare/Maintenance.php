<?php

declare(strict_types=1);

namespace App\Compare;

use Illuminate\Foundation\FileBasedMaintenanceMode;

/** A maintenance mode that ends when the worker has asked twice, and not after some time. */
final class Maintenance extends FileBasedMaintenanceMode
{
    private int $rounds = 2;

    public function active(): bool
    {
        if ($this->rounds === 0) {
            return false;
        }
        Record::value('down, rounds left', --$this->rounds);

        return true;
    }
}
