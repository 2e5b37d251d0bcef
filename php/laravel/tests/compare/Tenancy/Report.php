<?php

declare(strict_types=1);

namespace App\Compare\Tenancy;

use App\Compare\Jobs\Task;
use App\Compare\Record;
use Illuminate\Support\Facades\Cache;
use Illuminate\Support\Facades\DB;

/** A job that records whose database and cache it has, in handle() and in failed(). */
final class Report extends Task
{
    public function act(string $words): void
    {
        $database = basename(DB::selectOne('pragma database_list')->file, '.sqlite');
        Record::add("$this->name has database $database, cache " . rtrim(Cache::getStore()->getPrefix(), ':'));

        parent::act($words);
    }
}
