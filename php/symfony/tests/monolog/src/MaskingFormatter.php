<?php

declare(strict_types=1);

namespace App;

use Monolog\Formatter\LineFormatter;
use Monolog\LogRecord;

final class MaskingFormatter extends LineFormatter
{
    public function format(LogRecord $record): string
    {
        return str_replace('4111', '****', parent::format($record));
    }
}
