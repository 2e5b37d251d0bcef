<?php

return ['default' => env('BROADCAST_CONNECTION'), 'connections' => ['log' => ['driver' => 'log']]];
