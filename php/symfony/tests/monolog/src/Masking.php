<?php

declare(strict_types=1);

namespace App;

use Monolog\LogRecord;

final class Masking
{
    public function __invoke(LogRecord $record): LogRecord
    {
        return $record->with(context: array_diff_key($record->context, ['token' => true]));
    }
}
